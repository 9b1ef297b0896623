// Exit statuses, and the one kind of error whose message is for the user.

/** The exit statuses of the command. */
export const EXIT_STATUS = {
  /** Everything passed. */
  ok: 0,
  /** A test failed, a property was violated, a cluster stalled, or a file is not formatted. */
  failed: 1,
  /** A mistake on the command line or in an input file. */
  usage: 2,
  /** A bug in Whitewater, or a run that is not deterministic. */
  internal: 3,
  /**
   * Stopped by the user, or because the output could not be written. The remaining tests were not
   * run.
   */
  interrupted: 130,
} as const;

export type ExitStatus = (typeof EXIT_STATUS)[keyof typeof EXIT_STATUS];

/**
 * A mistake by the user. `message` says in one line what is wrong, and the lines of `hint` say what
 * to type instead.
 */
export class UsageError extends Error {
  readonly hint: readonly string[];

  constructor(message: string, ...hint: readonly (string | undefined)[]) {
    super(message);
    this.name = 'UsageError';
    this.hint = hint.flatMap((line) => line ?? []);
  }

  /** An error that a thread sends loses its class and its fields, except `message` and `cause`. */
  forOtherThread(): Error {
    const cause = { hint: this.hint, isCrash: this instanceof ServiceCrash };
    return new Error(this.message, { cause });
  }

  /** The error that `forOtherThread` was called on. Undefined for any other. */
  static fromOtherThread({ message, cause }: Error): UsageError | undefined {
    const { hint, isCrash } = (cause ?? {}) as { hint?: string[]; isCrash?: boolean };
    return hint && new (isCrash ? ServiceCrash : UsageError)(message, ...hint);
  }
}

/** An error of the user's service outside of any call, as in a timer. The command ends as failed. */
export class ServiceCrash extends UsageError {}

/** The error for files that contain no test. */
export function noTestsError(files: readonly string[]): UsageError {
  const where = files.length === 1 ? (files[0] ?? '') : 'these files';
  return new UsageError(
    `there are no tests in ${where}`,
    'a test starts with a line such as `cluster of 3`',
  );
}

/** Describes a failed system call. Common error codes are replaced with plain words. */
export function describeSystemError(error: unknown, doing: 'read' | 'write' = 'read'): string {
  const code = (error as NodeJS.ErrnoException).code ?? '';
  if (code === 'EACCES') return `this user may not ${doing} it`;
  return SYSTEM_ERROR_TEXTS[code] ?? (error instanceof Error ? error.message : String(error));
}

const SYSTEM_ERROR_TEXTS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file or folder',
  EPERM: 'this user may not do that',
  EISDIR: 'it is a folder',
  ENOTDIR: 'a part of the path is not a folder',
  ELOOP: 'its symbolic links go in a circle',
  ENAMETOOLONG: 'the path is too long',
  EMFILE: 'too many files are open',
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk has no room left for this user',
  EFBIG: 'it grows larger than a file may be',
  EROFS: 'the file system is read-only',
  EIO: 'the disk has an error',
};
