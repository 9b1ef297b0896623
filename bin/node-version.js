// npm only warns about `engines`, and on an older Node the command would end with a stack.
'use strict';

/** Says what to install if this Node is too old. @returns {boolean} whether it is new enough */
exports.checkNodeVersion = function () {
  const needed = Number(require('../package.json').engines.node.replace('>=', ''));
  if (Number.parseInt(process.versions.node, 10) >= needed) return true;
  process.stderr.write(
    `whitewater: needs Node ${needed} or newer, but this is ${process.versions.node}\n` +
      'hint: get it from https://nodejs.org\n',
  );
  return false;
};
