// `whitewater/dsl`: the scenario language.

export {
  type Diagnostic,
  type Failure,
  type FilePort,
  formatSource,
  type Formatted,
  type Invariant,
  type Limits,
  type ParsedFile,
  parseFile,
  printStatements,
  type RandomFault,
  type RandomPort,
  type Recording,
  type RunOptions,
  runTest,
  type Statement,
  type TestCase,
  type TestResult,
  TestRun,
  type Verdict,
} from '../../dsl/index.ts';
