// The kinds of conditions, for help and the reference.

/** An example of each kind of condition, and when it is true. */
export const CONDITION_HELP: Readonly<Record<string, string>> = {
  '0.state is leader': 'a property has a value; also `is not`, `<`, `<=`, `>`, `>=`',
  '0.term in {1 2}': 'a property has one of some values; also `not in`',
  'all.log match': 'the logs are identical, apart from how far they are compacted',
  '0 has foo':
    'a log or snapshot has a command; also `has not`, `has committed`, `has applied`, `has acknowledged`',
  'quorum of voters has foo':
    'a majority of the voters has it, in each half of a joint configuration; for a set, a majority of that set',
  'all follow 0':
    'the nodes are in the leader’s term, and have committed its log; writes may be pending',
  'one leader': 'there is one leader in the highest term; also `no leader`',
  '2 followers': 'exactly that many members have the role; also `voters`, `learners`',
  'at least 3 nodes': 'that many nodes are up; also `at most`, `more than`, `fewer than`',
  '2 nodes are down': 'that many nodes are in the state; also `have foo`, `in {0 1}`',
  'at least 3 nodes have config {0 1 2}':
    'that many nodes have a property with that value; also `have term >= 2`, `have stateMachine.x = 5`',
  'quorum of voters has config {0 1 2}': 'a majority of the voters has a property with that value',
  'leader in {3 4}': 'the nodes are in a set; also `not in`, `in voters`, `in 0.config`',
  'leader hears a quorum':
    'a reachable majority has answered within the minimum election timeout; also `hears no quorum`',
  'client 1 is answered': 'its last request has a response; also `is waiting`',
  'client 1 got ok': 'its last request has ended with `ok`, an error, or a value that it read',
  'the operator is done': 'every requested membership change and transfer has ended',
  '0 -> 1 is cut': 'a link is cut now; `was cut` includes earlier cuts',
  'message vote-request to 1 is on its way': 'such a message is in flight or held',
  'event stepped-down on 2':
    'an event has happened on that node, on each node of a group, or without `on`, on any node',
  'event vote-refused on 1 to 2 because log-behind':
    'it has happened with that peer, and for that reason; each is optional',
  'event elected happened at least twice':
    'it has happened that often; also `once`, `3 times`, `at most`, `more than`, `fewer than`, `exactly`',
};
