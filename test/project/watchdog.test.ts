import { expect, onTestFinished, test } from 'vitest';
import { joinWatch, watchThreads } from '../setup/watchdog.ts';

test('the watchdog names the last test of a thread that has not finished', async () => {
  const stuck = new Promise<string>((resolve) => onTestFinished(watchThreads(0, resolve, 'own')));
  const [one, other] = [joinWatch('own'), joinWatch('own')];
  one('finished');
  other('an earlier one');
  one(null);
  other('endless');
  expect(await stuck).toBe('endless');
});
