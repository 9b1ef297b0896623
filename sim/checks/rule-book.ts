// Dispatches events to the rules of one world. A `RuleBook` has a method for each event, which calls the
// rules that listen to that event, in the order of `RULES`.

import type { NodeId } from '../../core/index.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import type { Violation } from '../common/findings/violation.ts';
import type { World } from '../world.ts';
import { type ExemptionId, RULES, reasonRuleIsOff } from './catalogue.ts';
import { IS_IN_CORE_SEARCH, type RuleEvent, type RuleEvents } from './events.ts';
import type { SafetyChecker } from './facts/checker.ts';
import type { Breach, Check, Rule } from './rule.ts';

export type RuleBook = RuleDispatcher & RuleEvents;

/** The private state of each enabled rule that has one, in the order of `RULES`. */
export type RuleStates = readonly object[];

type RuleFailure = Omit<Violation, 'tick'> & { readonly rule: string };

const NO_STATE = {};

class RuleInstance implements Check<object, string> {
  state: object;
  readonly world: World;
  readonly ledger: SafetyChecker;
  readonly rule: Rule;

  constructor(rule: Rule, world: World, ledger: SafetyChecker, state = rule.state?.() ?? NO_STATE) {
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
    return world.halted || world.tolerated.some(({ rule }) => actFormOf.includes(rule));
  }

  exempt(name: string): void {
    if (this.ledger.checks(this.rule.property))
      this.ledger.rules.noteExemptionOrWaiver(this.rule.code, name);
  }
}

const NO_RULE_INSTANCES: readonly undefined[] = Array.from(RULES, () => undefined);
const RULE_INDEX_BY_CODE = new Map<string, number>(RULES.map(({ code }, at) => [code, at]));
const STATEFUL_RULE_INDEXES = [...RULES.keys()].filter((at) => RULES[at].state !== undefined);

/**
 * The rule instances of one world. `opened` and `isOn` are indexed like `RULES`. `isOn` and `waived` are
 * shared with other worlds, so they are replaced and never changed in place. `collected` is null outside
 * `firstFailure`, or else violations would not reach the world.
 */
class RuleDispatcher {
  /** The rule instances. Each is created at its first event, because most copies of a world see few events. */
  readonly opened: (RuleInstance | undefined)[] = NO_RULE_INSTANCES.slice();
  /** The exemptions and waivers that this run has used, each as `rule/name`. */
  waived: readonly string[] = [];
  /** During `firstFailure`, collects the violations that would otherwise be reported to the world. */
  collected: RuleFailure[] | null = null;
  isOn: readonly boolean[];
  private readonly world: World;
  private readonly ledger: SafetyChecker;

  constructor(world: World, ledger: SafetyChecker) {
    this.isOn = rulesOn(world.raft.about);
    this.world = world;
    this.ledger = ledger;
  }

  /** The instance of the rule `RULES[at]`, created on first use. Undefined if the rule is off. */
  open(at: number): RuleInstance | undefined {
    return this.isOn[at] ? (this.opened[at] ?? this.begin(at)) : undefined;
  }

  begin(at: number): RuleInstance {
    return (this.opened[at] = new RuleInstance(RULES[at], this.world, this.ledger));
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
    this.isOn = RULES.map((rule, at) => this.isOn[at] && isInCoreSearch(rule));
    this.opened.forEach((_, at) => (this.opened[at] = this.open(at)));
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
      const state = other.opened[at]?.state;
      this.opened[at] =
        state && new RuleInstance(RULES[at], this.world, this.ledger, copyOfState(state));
    }
    this.waived = other.waived;
  }
}

export function openRuleBook(world: World, ledger: SafetyChecker): RuleBook {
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
const ENABLED_RULES_CACHE = new WeakMap<Implementation, readonly boolean[]>();

function rulesOn(about: Implementation): readonly boolean[] {
  const isOn =
    ENABLED_RULES_CACHE.get(about) ??
    RULES.map((rule) => reasonRuleIsOff(rule, about) === undefined);
  ENABLED_RULES_CACHE.set(about, isOn);
  return isOn;
}

type Handler = (check: RuleInstance, a: unknown, b: unknown, c: unknown, d: unknown) => void;
type EventDispatch = (this: RuleDispatcher, a: unknown, b: unknown, c: unknown, d: unknown) => void;

function dispatchFor(event: RuleEvent): EventDispatch {
  return dispatchToRules(
    [...RULES.keys()].filter((at) => event in RULES[at].on),
    event,
  );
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
      if (this.isOn[one]) first(this.opened[one] ?? this.begin(one), a, b, c, d);
    };
  }
  return function (a, b, c, d) {
    if (this.isOn[one]) first(this.opened[one] ?? this.begin(one), a, b, c, d);
    if (this.isOn[other]) second(this.opened[other] ?? this.begin(other), a, b, c, d);
  };
}

const DISPATCH_BY_EVENT = Object.fromEntries(
  (Object.keys(IS_IN_CORE_SEARCH) as RuleEvent[]).map((event) => [event, dispatchFor(event)]),
);
Object.assign(RuleDispatcher.prototype, DISPATCH_BY_EVENT);
