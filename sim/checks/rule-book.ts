// The rules of one world. The book has a method for each event, which calls the rules that listen to
// it, in the order of their list. No path reaches a rule in any other way.

import type { NodeId } from '../../core/index.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import type { Violation } from '../common/findings/violation.ts';
import type { World } from '../world.ts';
import { type ExemptionId, RULES, whyOff } from './catalogue.ts';
import { IS_IN_CORE_SEARCH, type RuleEvent, type RuleEvents } from './events.ts';
import type { SafetyChecker } from './facts/checker.ts';
import type { Breach, Check, Rule } from './rule.ts';

export type RuleBook = Book & RuleEvents;

/** What the rules remember, in the order of `RULES`. */
export type RuleStates = readonly object[];

type Failure = Omit<Violation, 'tick'> & { readonly rule: string };

const NO_STATE = {};

class RuleInWorld implements Check<object, string> {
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

  waive(waiver: string): void {
    if (this.ledger.checks(this.rule.property))
      this.ledger.rules.noteWaiver(this.rule.code, waiver);
  }
}

const NONE_OPEN: readonly undefined[] = Array.from(RULES, () => undefined);
const PLACES = new Map<string, number>(RULES.map(({ code }, at) => [code, at]));
const STATEFUL = [...RULES.keys()].filter((at) => RULES[at].state !== undefined);

class Book {
  /** In the order of `RULES`. A rule is opened at its first event, because most copies of a world meet few events. */
  readonly opened: (RuleInWorld | undefined)[] = NONE_OPEN.slice();
  /** Each waiver that was used, as `rule/waiver`. Replaced, never changed. */
  waived: readonly string[] = [];
  /** Takes the failures instead of the world, during `firstFailure`. */
  collected: Failure[] | null = null;
  isOn: readonly boolean[];
  private readonly world: World;
  private readonly ledger: SafetyChecker;

  constructor(world: World, ledger: SafetyChecker) {
    this.isOn = rulesOn(world.raft.about);
    this.world = world;
    this.ledger = ledger;
  }

  /** The rule at a place of `RULES`. Undefined if it is off. */
  open(at: number): RuleInWorld | undefined {
    return this.isOn[at] ? (this.opened[at] ?? this.begin(at)) : undefined;
  }

  begin(at: number): RuleInWorld {
    return (this.opened[at] = new RuleInWorld(RULES[at], this.world, this.ledger));
  }

  /** Undefined if the rule is off. */
  named(code: string): RuleInWorld | undefined {
    const at = PLACES.get(code);
    return at === undefined ? undefined : this.open(at);
  }

  /** `Check.waive`, for the facts, the mirror and the final check. Does nothing if the rule is off. */
  waive(id: ExemptionId): void {
    const [code, waiver] = id.split('/');
    this.named(code)?.waive(waiver);
  }

  noteWaiver(code: string, waiver: string): void {
    const name = `${code}/${waiver}`;
    if (!this.waived.includes(name)) this.waived = [...this.waived, name];
  }

  /** Raises an event, and returns what the first rule would report. The world learns nothing of it. */
  firstFailure<Event extends RuleEvent>(
    event: Event,
    ...details: Parameters<RuleEvents[Event]>
  ): Failure {
    const failures: Failure[] = (this.collected = []);
    Reflect.apply(ROUTES[event], this, details);
    this.collected = null;
    const first = failures.at(0);
    if (first === undefined) throw new Error(`no rule fails on the event ${event}`);
    return first;
  }

  /** Turns off the rules that listen to an event which a search over nodes and disks leaves out. */
  limitToCoreSearch(): void {
    this.isOn = RULES.map((rule, at) => this.isOn[at] && isInCoreSearch(rule));
    this.opened.forEach((_, at) => (this.opened[at] = this.open(at)));
  }

  get states(): RuleStates {
    return STATEFUL.flatMap((at) => this.open(at)?.state ?? []);
  }

  set states(states: RuleStates) {
    let taken = 0;
    for (const at of STATEFUL) {
      const check = this.open(at);
      if (check !== undefined) check.state = states[taken++];
    }
  }

  takeOver(other: Book): void {
    for (const at of STATEFUL) {
      const state = other.opened[at]?.state;
      this.opened[at] =
        state && new RuleInWorld(RULES[at], this.world, this.ledger, copyOfState(state));
    }
    this.waived = other.waived;
  }
}

export function openRuleBook(world: World, ledger: SafetyChecker): RuleBook {
  return new Book(world, ledger) as RuleBook;
}

export function isInCoreSearch({ on }: Rule): boolean {
  // The core is no library, so a rule misses nothing there if it also hears a library's writes.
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

/** Worlds are copied by the thousand, so this is worked out once for each implementation. */
const ON = new WeakMap<Implementation, readonly boolean[]>();

function rulesOn(about: Implementation): readonly boolean[] {
  const isOn = ON.get(about) ?? RULES.map((rule) => whyOff(rule, about) === undefined);
  ON.set(about, isOn);
  return isOn;
}

type Handler = (check: RuleInWorld, a: unknown, b: unknown, c: unknown, d: unknown) => void;
type Route = (this: Book, a: unknown, b: unknown, c: unknown, d: unknown) => void;

function routeOf(event: RuleEvent): Route {
  return routeTo(
    [...RULES.keys()].filter((at) => event in RULES[at].on),
    event,
  );
}

/** V8 inlines a call to a constant of a closure, but none through a list, and no function into itself. */
function routeTo(places: readonly number[], event: RuleEvent): Route {
  if (places.length === 0) return () => undefined;
  if (places.length > 2) {
    const head = routeTo(places.slice(0, 2), event);
    const rest = routeTo(places.slice(2), event);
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

const ROUTES = Object.fromEntries(
  (Object.keys(IS_IN_CORE_SEARCH) as RuleEvent[]).map((event) => [event, routeOf(event)]),
);
Object.assign(Book.prototype, ROUTES);
