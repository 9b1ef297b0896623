// What `whitewater/dsl` had in 0.1.0.

import {
  type Diagnostic,
  type Invariant,
  type Operand,
  Session,
  TestRun,
} from '../../../dsl/index.ts';
import { addMembers } from './members.ts';
import './sim-members.ts';

/** @deprecated Use `ReturnType<Session['offer']>`. */
export type Offer = ReturnType<Session['offer']>;

/** @deprecated Use `Session['status']`. */
export type SessionStatus = Session['status'];

/** @deprecated Each verb is now a kind of `ClientAction`. */
export type Request =
  | { readonly verb: 'sends'; readonly command: Operand }
  | { readonly verb: 'writes'; readonly key: Operand; readonly value: Operand }
  | {
      readonly verb: 'reads';
      readonly key: Operand;
      readonly by: 'index' | 'lease' | 'stale' | null;
    }
  | {
      readonly verb: 'cas';
      readonly key: Operand;
      readonly expected: Operand;
      readonly value: Operand;
    }
  | { readonly verb: 'retries' };

declare module '../../../dsl/session/session.ts' {
  interface Session {
    /** @deprecated Use `settings.name`. */
    readonly name: string;
    /** @deprecated Use `mistakesIn`. */
    judge(text: string): readonly Diagnostic[];
  }
}

addMembers(Session, {
  get name(): Session['name'] {
    return this.settings.name;
  },
  judge(text) {
    return this.mistakesIn(text);
  },
});

declare module '../../../dsl/run/test-run.ts' {
  interface TestRun {
    /** @deprecated Use `addInvariant`. */
    judge(invariant: Invariant): void;
  }
}

addMembers(TestRun, {
  judge(invariant) {
    this.addInvariant(invariant);
  },
});
