// Dispatches events to the rules of one world. A `RuleBook` has a method for each event, which calls the
// rules that listen to that event, in the order of `RULES`.

import type { NodeId } from '../../core/index.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import type { Violation } from '../common/findings/violation.ts';
import { type ExemptionId, RULES, reasonRuleIsOff } from './catalogue.ts';
import { IS_IN_CORE_SEARCH, type RuleEvent, type RuleEvents } from './events.ts';
import type { SafetyChecker } from './facts/checker.ts';
import type { Breach, Check, Rule } from './rule.ts';
import type { CheckedWorld } from './checked-world.ts';

export type RuleBook = RuleDispatcher & RuleEvents;

/** The private state of each enabled rule that has one, in the order of `RULES`. */
export type RuleStates = readonly object[];

type RuleFailure = Omit<Violation, 'tick'> & { readonly rule: string };

const NO_STATE = {};

class RuleInstance implements Check<object, string> {
  state: object;
  readonly world: CheckedWorld;
  readonly ledger: SafetyChecker;
  readonly rule: Rule;

  constructor(
    rule: Rule,
    world: CheckedWorld,
    ledger: SafetyChecker,
    state = rule.state?.() ?? NO_STATE,
  ) {
    this.state = state;
    this.world = world;
    this.ledger = ledger;
    this.rule = rule;
  }

  fail(node: NodeId, breach: Breach): void {
    const { property, code, evidence } = this.rule;
    if (this.isReportedAsConvention()) return;
    const shownBy = this.ledger.claim.noteBreach();
    const weaker = shownBy === 'status' &&
      evidence === 'act' && { evidence: 'convention' as const };
    const ofRun = this.ledger.causes.ofRun(property, this.world.nodes);
    const details = [...ofRun, ...(breach.details ?? [])];
    const failure = { property, rule: code, node, ...breach, ...weaker, details };
    const { collected } = this.ledger.rules;
    if (collected === null) this.world.reportViolation(failure);
    else collected.push(failure);
  }

  private isReportedAsConvention(): boolean {
    const { actFormOf } = this.rule;
    const { world } = this;
    if (actFormOf === undefined) return false;
    return world.halted || world.knownBugs.tolerated.some(({ rule }) => actFormOf.includes(rule));
  }

  exempt(name: string): void {
    if (this.ledger.checks(this.rule.property))
      this.ledger.rules.noteExemptionOrWaiver(this.rule.code, name);
  }
}

/** A rule's instance in a world. Undefined before its first event, and null if the rule is off. */
type RuleSlot = RuleInstance | undefined | null;

const RULE_INDEX_BY_CODE = new Map<string, number>(RULES.map(({ code }, at) => [code, at]));
const STATEFUL_RULE_INDEXES = [...RULES.keys()].filter((at) => RULES[at].state !== undefined);
const MESSAGE_RULE_INDEXES = (['sent', 'delivered', 'changed'] as const).flatMap(listenersOf);

/**
 * The rule instances of one world. `waived` is shared with other worlds, so it is replaced and
 * never changed in place. `collected` is null outside `firstFailure`, or else violations would not
 * reach the world.
 */
class RuleDispatcher {
  /**
   * Indexed like `RULES`. An instance is created at its first event, because most copies of a world
   * see few events.
   */
  readonly slots: RuleSlot[];
  /**
   * Whether any rule that is on listens to `sent`, `delivered` or `changed`. If none does, the code
   * for AppendEntries does not raise them, because even an idle dispatch costs time.
   */
  readonly hearsEveryMessage: boolean;
  /** The exemptions and waivers that this run has used, each as `rule/name`. */
  waived: readonly string[] = [];
  /** During `firstFailure`, collects the violations that would otherwise be reported to the world. */
  collected: RuleFailure[] | null = null;
  private readonly world: CheckedWorld;
  private readonly ledger: SafetyChecker;

  constructor(world: CheckedWorld, ledger: SafetyChecker) {
    this.slots = emptySlotsFor(world.raft.about).slice();
    this.hearsEveryMessage = MESSAGE_RULE_INDEXES.some((at) => this.slots[at] !== null);
    this.world = world;
    this.ledger = ledger;
  }

  /** The instance of the rule `RULES[at]`, created on first use. Undefined if the rule is off. */
  open(at: number): RuleInstance | undefined {
    const slot = this.slots[at];
    return slot === null ? undefined : (slot ?? this.begin(at));
  }

  begin(at: number): RuleInstance {
    return (this.slots[at] = new RuleInstance(RULES[at], this.world, this.ledger));
  }

  /** The instance of the rule with this code. Undefined if the rule is off or unknown. */
  named(code: string): RuleInstance | undefined {
    const at = RULE_INDEX_BY_CODE.get(code);
    return at === undefined ? undefined : this.open(at);
  }

  /**
   * Records the use of an exemption, for code outside the rule's own handlers. Does nothing if the rule is
   * off.
   */
  exempt(id: ExemptionId): void {
    const [code, name] = id.split('/');
    this.named(code)?.exempt(name);
  }

  noteExemptionOrWaiver(code: string, name: string): void {
    const id = `${code}/${name}`;
    if (!this.waived.includes(id)) this.waived = [...this.waived, id];
  }

  /** Raises an event as a dry run: returns the first violation that a rule finds, without reporting it. */
  firstFailure<Event extends RuleEvent>(
    event: Event,
    ...details: Parameters<RuleEvents[Event]>
  ): RuleFailure {
    const failures: RuleFailure[] = (this.collected = []);
    Reflect.apply(DISPATCH_BY_EVENT[event], this, details);
    this.collected = null;
    const first = failures.at(0);
    if (first === undefined) throw new Error(`no rule fails on the event ${event}`);
    return first;
  }

  /**
   * Turns off the rules that need an event which `explore` does not raise when it searches only nodes and
   * disks.
   */
  limitToCoreSearch(): void {
    for (const [at, rule] of RULES.entries())
      this.slots[at] = isInCoreSearch(rule) ? (this.open(at) ?? null) : null;
  }

  get states(): RuleStates {
    return STATEFUL_RULE_INDEXES.flatMap((at) => this.open(at)?.state ?? []);
  }

  set states(states: RuleStates) {
    let taken = 0;
    for (const at of STATEFUL_RULE_INDEXES) {
      const check = this.open(at);
      if (check !== undefined) check.state = states[taken++];
    }
  }

  takeOver(other: RuleDispatcher): void {
    for (const at of STATEFUL_RULE_INDEXES) {
      const state = other.slots[at]?.state;
      if (state !== undefined && this.slots[at] !== null)
        this.slots[at] = new RuleInstance(RULES[at], this.world, this.ledger, copyOfState(state));
    }
    this.waived = other.waived;
  }
}

export function openRuleBook(world: CheckedWorld, ledger: SafetyChecker): RuleBook {
  return new RuleDispatcher(world, ledger) as RuleBook;
}

export function isInCoreSearch({ on }: Rule): boolean {
  // That search runs only the built-in Raft, which never raises `libraryWrote`, so no rule misses that event.
  const events = (Object.keys(on) as RuleEvent[]).filter((event) => event !== 'libraryWrote');
  return events.length > 0 && events.every((event) => IS_IN_CORE_SEARCH[event]);
}

export function copyOfStates(states: RuleStates): RuleStates {
  return states.map(copyOfState);
}

function copyOfState(state: object): object {
  const copy: Record<string, unknown> = {};
  for (const [field, value] of Object.entries(state)) copy[field] = copyOf(value);
  return copy;
}

function copyOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyOf);
  if (value instanceof Set) return new Set(value);
  if (!(value instanceof Map)) return value;
  const copy = new Map<unknown, unknown>();
  for (const [key, item] of value) copy.set(key, copyOf(item));
  return copy;
}

/** Caches which rules are on for each implementation, because worlds are copied by the thousand. */
const EMPTY_SLOTS_CACHE = new WeakMap<Implementation, readonly RuleSlot[]>();

function emptySlotsFor(about: Implementation): readonly RuleSlot[] {
  const slots =
    EMPTY_SLOTS_CACHE.get(about) ??
    Array.from(RULES, (rule) => (reasonRuleIsOff(rule, about) === undefined ? undefined : null));
  EMPTY_SLOTS_CACHE.set(about, slots);
  return slots;
}

type Handler = (check: RuleInstance, a: unknown, b: unknown, c: unknown, d: unknown) => void;
type EventDispatch = (this: RuleDispatcher, a: unknown, b: unknown, c: unknown, d: unknown) => void;

/** The indexes of the rules that listen to an event. */
function listenersOf(event: RuleEvent): number[] {
  return [...RULES.keys()].filter((at) => event in RULES[at].on);
}

/**
 * Builds the function that calls these rules' handlers for an event. It uses closures of two handlers each,
 * and no loop: V8 inlines a call to a closure's constant, but no call through an array, and no function into
 * itself.
 */
function dispatchToRules(places: readonly number[], event: RuleEvent): EventDispatch {
  if (places.length === 0) return () => undefined;
  if (places.length > 2) {
    const head = dispatchToRules(places.slice(0, 2), event);
    const rest = dispatchToRules(places.slice(2), event);
    return function (a, b, c, d) {
      head.call(this, a, b, c, d);
      rest.call(this, a, b, c, d);
    };
  }
  const [one, other] = places;
  const [first, second] = places.map((at) => RULES[at].on[event] as Handler);
  if (places.length === 1) {
    return function (a, b, c, d) {
      const slot = this.slots[one];
      if (slot !== null) first(slot ?? this.begin(one), a, b, c, d);
    };
  }
  return function (a, b, c, d) {
    let slot = this.slots[one];
    if (slot !== null) first(slot ?? this.begin(one), a, b, c, d);
    slot = this.slots[other];
    if (slot !== null) second(slot ?? this.begin(other), a, b, c, d);
  };
}

const DISPATCH_BY_EVENT = Object.fromEntries(
  (Object.keys(IS_IN_CORE_SEARCH) as RuleEvent[]).map((event) => [
    event,
    dispatchToRules(listenersOf(event), event),
  ]),
);
Object.assign(RuleDispatcher.prototype, DISPATCH_BY_EVENT);
