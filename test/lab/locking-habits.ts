// Correct ways to lock that a pause must not be blamed on, as edits of the Raft in fixtures/lab. They can be combined.

import type { Edit } from './changes.ts';

/** Lets a handler unlock before it tells the ticker, so that its reply can be late. */
function signalling(file: string, handler: string): Edit {
  return [
    file,
    new RegExp(`^(func \\(rf \\*Raft\\) ${handler}\\(.*\\n)`, 'm'),
    '$1\tdefer rf.wake()\n',
  ];
}

const WAKE = `
func (rf *Raft) wake() {
	select {
	case rf.woken <- true:
	default:
	}
}
`;

const COLLECT = `
func (rf *Raft) collectVotes(args RequestVoteArgs) {
	grants := make(chan bool, len(rf.peers))
	for peer := range rf.peers {
		if peer != rf.me {
			go func(peer int) {
				var reply RequestVoteReply
				if rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
					rf.mu.Lock()
					rf.see(reply.Term)
					rf.mu.Unlock()
				}
				grants <- reply.VoteGranted
			}(peer)
		}
	}
	votes := 1
	for replies := 1; replies < len(rf.peers) && votes <= len(rf.peers)/2; replies++ {
		if <-grants {
			votes++
		}
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if votes > len(rf.peers)/2 && rf.role == candidate && rf.currentTerm == args.Term {
		rf.lead()
	}
}
`;

export const LOCKING_HABITS = {
  'start-locks-first': [
    ['raft.go', /(?<=Start\(command.*\n)/, '\trf.mu.Lock()\n\trf.mu.Unlock()\n'],
  ],
  'signals-after-unlock': [
    ['raft.go', /(?=\tcanApply )/, '\twoken chan bool\n'],
    ['raft.go', /(?=\trf.canApply = )/, '\trf.woken = make(chan bool, 1)\n'],
    [
      'election.go',
      '\t\ttime.Sleep(20 * time.Millisecond)\n',
      '\t\tselect {\n\t\tcase <-rf.woken:\n\t\tcase <-time.After(20 * time.Millisecond):\n\t\t}\n',
    ],
    ['election.go', /$/, WAKE],
    signalling('election.go', 'RequestVote'),
    signalling('replication.go', 'AppendEntries'),
    signalling('snapshot.go', 'InstallSnapshot'),
    signalling('raft.go', 'Start'),
  ],
  'collects-votes': [
    ['election.go', /\tvotes := 1\n[^]*?^}/m, '\tgo rf.collectVotes(args)\n}'],
    ['election.go', /$/, COLLECT],
  ],
  'replicates-late': [
    [
      'replication.go',
      /(?<=continue\n\t\t}\n)([^]*?)\t}\n}\n/,
      '\t\tgo rf.replicate(peer)\n\t}\n}\n\nfunc (rf *Raft) replicate(peer int) {\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif rf.role == leader {\n$1\t}\n}\n',
    ],
  ],
  'campaigns-in-goroutine': [
    [
      'election.go',
      '\t\t\trf.campaign()\n',
      '\t\t\trf.resetDeadline()\n\t\t\tgo func() {\n\t\t\t\trf.mu.Lock()\n\t\t\t\tdefer rf.mu.Unlock()\n\t\t\t\trf.campaign()\n\t\t\t}()\n',
    ],
  ],
  'signals-under-lock': [
    ['raft.go', /(?=\tcanApply )/, '\tcommitted chan int\n'],
    [
      'raft.go',
      /(?=\tgo rf.ticker)/,
      '\trf.committed = make(chan int)\n\tgo func() {\n\t\tfor {\n\t\t\tselect {\n\t\t\tcase <-rf.committed:\n\t\t\tcase <-time.After(time.Second):\n\t\t\t}\n\t\t}\n\t}()\n',
    ],
    ['replication.go', /(?=\t\trf.canApply.Signal)/, '\t\trf.committed <- index\n'],
  ],
} as const satisfies Record<string, readonly Edit[]>;
