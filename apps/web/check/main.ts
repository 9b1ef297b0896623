// `bash .ci/run page`: drives the built page in Chromium. Each of these files also runs alone.

import './access.ts';
import './changes.ts';
import './edits.ts';
import './sharing.ts';
import './screens.ts';
import './failures.ts';
import './cause.ts';
import './viewer.ts';
import './overview.ts';
import './service.ts';
import './bad-input.ts';
import './content.ts';
