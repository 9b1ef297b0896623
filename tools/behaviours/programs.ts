import { PROGRAM as go } from './programs/go.ts';
import { PROGRAM as javascript } from './programs/javascript.ts';
import { PROGRAM as python } from './programs/python.ts';
import { PROGRAM as threads } from './programs/threads.ts';

export const PROGRAMS = new Map(Object.entries({ go, javascript, python, threads }));
