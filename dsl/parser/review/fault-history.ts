// Estimates from the text of a test's earlier statements which faults and elections may have happened. A
// statement that is not known to be harmless counts as a fault.

/** The condition that `a new leader` translates to. Any earlier change of leader satisfies it too. */
export const NEW_LEADER_CONDITION = 'old-leader not in leader and leader hears a quorum';

const PASSES_TIME = /^(?:tick|eventually|aim|settle|deliver|elect|expect|shut)\b| expecting /;
const NON_FAULT_STATEMENT =
  /^(?:#|(?:check|always|never|let|mark|show|client|keep|snapshot|compact|repeat|end|settle|deliver|tick(?! .* times$)|eventually|aim|seed|cluster|edition|test)\b|(?:expect|allow) [^:]*: client )/;
/** Statements that are no faults before time has passed, because they only set up the first election. */
const SETS_UP_FIRST_ELECTION = /^(?:set|setting|elect|campaign|nominate|time out)\b/;
/** Statements that can cause any number of faults and elections. */
const MAY_CAUSE_ANY_FAULT = /^(?:\?|(?:run random|explore|chaos|every|whenever)\b)/;

/** The placeholder for an earlier line whose effect is unknown, such as a call of a definition. */
export const UNKNOWN_STATEMENT = '?';

/** What may have happened in a test before a statement. */
export interface FaultHistory {
  /** The last fault statement. Empty if there is none, or if a wait for a new leader has followed it. */
  readonly fault: string;
  /** Whether no time has passed since the last fault. */
  readonly isFaultFresh: boolean;
  /** Whether the leader may have changed for another reason than the latest faults. */
  readonly leaderMayHaveChanged: boolean;
}

export function estimateFaultHistory(above: readonly string[]): FaultHistory {
  let fault = '';
  let hasTimePassed = false;
  let isFaultFresh = false;
  let hasFaultActed = false;
  let leaderMayHaveChanged = isInBlock(above);
  for (const line of above) {
    if (!NON_FAULT_STATEMENT.test(line) && (hasTimePassed || !SETS_UP_FIRST_ELECTION.test(line))) {
      leaderMayHaveChanged ||=
        hasFaultActed || MAY_CAUSE_ANY_FAULT.test(line) || line.startsWith('elect');
      if (hasTimePassed || leaderMayHaveChanged) fault = line;
      isFaultFresh = true;
    }
    if (!PASSES_TIME.test(line)) continue;
    hasFaultActed ||= isFaultFresh;
    hasTimePassed = true;
    isFaultFresh = false;
    if (line.includes(NEW_LEADER_CONDITION)) {
      fault = '';
      leaderMayHaveChanged = true;
    }
  }
  return { fault, isFaultFresh, leaderMayHaveChanged };
}

/** Whether a node may have stopped after a client sent a command. */
export function mayCrashAfterCommand(command: string, above: readonly string[]): boolean {
  const sent = above.findIndex((line) => line.startsWith('client') && line.includes(command));
  return above.some((line, at) => {
    const stops = /\b(?:crash|wipe|shut down|recover|fails)\b/.test(line);
    const isDelayed = /: | before | fails /.test(line);
    return MAY_CAUSE_ANY_FAULT.test(line) || (stops && (at > sent || isDelayed));
  });
}

/** Whether these lines leave a `repeat` or `define` open, so that more may have run than they show. */
function isInBlock(above: readonly string[]): boolean {
  const opened = above.filter((line) => /^(?:repeat|define) /.test(line));
  return opened.length > above.filter((line) => line === 'end').length;
}
