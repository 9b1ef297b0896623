// Help texts for the options that several statements share.

export const ON_LINK_HELP = {
  'on NODE -> NODE': 'only on this link, one way',
  'on NODE <-> NODE': 'only on this link, both ways',
};

export const THROUGH_HELP = { 'through NODE': 'asks this node instead of the leader' };

export const REDIRECTS_HELP = { 'without redirects': 'does not follow redirects' };
export const TO_NODE_HELP = { 'to NODE': 'asks this node first', ...REDIRECTS_HELP };

export const MESSAGE_FILTER_HELP = {
  KIND: 'only this kind of message, such as `append-request`',
  'from NODE': 'only messages from this node',
  'to NODE': 'only messages to this node',
  'of term N': 'only messages of this term, or of a range of terms',
  'with entries':
    'only messages that carry log entries, which a leader may also send instead of heartbeats',
  'without entries': 'only messages without log entries',
  'larger than N entries': 'only messages with more than N entries',
  'smaller than N entries': 'only messages with fewer than N entries',
};

export const DURATION_HELP = { 'for N': 'ends after N ticks, while the test continues' };
