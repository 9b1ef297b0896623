// The overview's CSS, in the viewer's colours. Each status is a class that sets `--tone` and
// `--sign`.

export const OVERVIEW_CSS = `
:root {
  color-scheme: light dark;
  --ground: #f6f7f9; --paper: #fff; --wash: #f0f2f5; --hair: #dfe3e8; --ink: #15181c;
  --soft: #565e68; --bad: #a8003f; --good: #17703c; --amber: #875000; --blue: #2460b4;
  --tone: var(--soft);
  --mono: ui-monospace, 'SF Mono', 'JetBrains Mono', Menlo, Consolas, monospace;
  --side: max(1rem, 50% - 37rem);
  scroll-padding-top: 3.75rem;
}
@media (prefers-color-scheme: dark) {
  :root {
    --ground: #101215; --paper: #191c21; --wash: #22272e; --hair: #30363e; --ink: #e9ecef;
    --soft: #a6afb9; --bad: #ff85ad; --good: #62cc8a; --amber: #eab055; --blue: #85b4f5;
  }
}
.failed { --tone: var(--bad); --sign: '✗' }
.passed { --tone: var(--good); --sign: '✓' }
.known, .cause, .warned { --tone: var(--amber); --sign: '!' }
.inconclusive, .covered { --tone: var(--blue); --sign: '?' }
.skipped, .interrupted { --tone: var(--soft); --sign: '–' }

* { box-sizing: border-box; margin: 0; min-width: 0 }
[hidden] { display: none !important }
body {
  background: var(--ground); color: var(--ink); overflow-wrap: anywhere;
  font: .875rem/1.5 Inter, system-ui, -apple-system, 'Segoe UI', Roboto, sans-serif;
  font-variant-ligatures: none;
}
ul, ol { padding: 0; list-style: none }
b, h1, h2, h3 { font-weight: 600 }
h1 { font-size: 1.75rem; line-height: 1.25 }
h2 { font-size: 1.125rem; margin: 2rem 0 .75rem }
h3 { font-size: inherit }
small, dt { color: var(--soft); font-size: .8125rem; font-weight: 400 }
code { font: .8125rem/1.6 var(--mono) }
:is(p, h3, .problems) code { padding: 0 .2em; border-radius: 3px; background: #8882; font-size: .93em; font-weight: inherit }
a { color: inherit; text-underline-offset: .2em; text-decoration-color: var(--soft) }
button, input { font: inherit; color: inherit }
:focus-visible, label:has(:focus-visible) { outline: 2px solid var(--blue); outline-offset: -2px }

header, nav, main { padding: 0 var(--side) }
header { display: grid; gap: .5rem; padding-block: 1.75rem .75rem; background: var(--paper) }
header > p, section > p { color: var(--soft) }
header .counts { margin-top: .5rem }
header .bar { height: .5rem; margin-bottom: .5rem }
h1::before, aside p::before { content: var(--sign) ' '; color: var(--tone) }
aside small { white-space: nowrap }
nav { position: sticky; top: 0; z-index: 2; background: var(--paper); box-shadow: 0 1px var(--hair) }
nav div { display: flex; gap: 1.5rem; overflow-x: auto; scrollbar-width: none }
nav a { flex: none; padding: .7rem 0; text-decoration: none; font-weight: 500 }
nav a:hover { box-shadow: inset 0 -2px var(--ink) }
main { padding-bottom: 4rem }
section > p { margin-bottom: .5rem }
.problems { display: grid; gap: .4rem; padding: .75rem 1rem; border-left: 3px solid var(--tone) }
.problems, .tag, .scenario li[class] { background: color-mix(in srgb, var(--tone) 9%, var(--paper)) }

.counts { display: flex; flex-wrap: wrap; gap: 0 1rem; color: var(--soft) }
.counts b { color: var(--tone) }
.bar { display: flex; gap: 2px; height: .375rem; border-radius: 1rem; overflow: hidden }
.bar i { min-width: 3px; background: var(--tone) }
.bar .skipped { opacity: .35 }
.tags { display: flex; flex-wrap: wrap; gap: .25rem .4rem; align-items: baseline }
.tag { padding: .05rem .55rem; border-radius: .7rem; color: var(--tone); font-size: .75rem }
.number {
  flex: none; min-width: 1.5rem; padding: 0 .3rem; border-radius: 1rem; background: var(--bad);
  color: var(--paper); font-size: .75rem; font-weight: 600; line-height: 1.5rem; text-align: center;
}
.command { display: flex; align-items: start; border-radius: 6px; background: var(--wash) }
.command code { flex: 1; padding: .4rem .7rem; white-space: pre-wrap }
.command span { display: inline-block }
.command button {
  flex: none; padding: .5rem .7rem; border: 0; background: none; color: var(--soft);
  font-size: .75rem; cursor: pointer;
}
.command button:hover { color: var(--ink) }

.card { margin-bottom: .5rem; border: 1px solid var(--hair); border-radius: 8px; background: var(--paper) }
summary { cursor: pointer }
.card > summary {
  position: relative; display: flex; flex-wrap: wrap; gap: .25rem .75rem; align-items: center;
  padding: .65rem 1rem .65rem 2.25rem; border-radius: 7px; list-style: none;
}
.card > summary::-webkit-details-marker { display: none }
.card > summary:hover { background: var(--wash) }
.card > summary::before {
  content: ''; position: absolute; left: .95rem; top: 1.1rem; padding: .17rem; rotate: -45deg;
  border: solid var(--soft); border-width: 0 1.5px 1.5px 0;
}
.card[open] > summary { border-radius: 7px 7px 0 0; border-bottom: 1px solid var(--hair) }
.card[open] > summary::before { rotate: 45deg }
:is(.rows, .pairs) > li { padding: .5rem 1rem; box-shadow: 0 -1px var(--hair) }
.card table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums }
.card :is(th, td) { padding: .5rem 1rem; text-align: right; font-weight: 400 }
.card tr > :first-child { text-align: left; overflow-wrap: anywhere }
.card thead { color: var(--soft) }
.card tbody tr { border-top: 1px solid var(--hair) }
.pairs > li:first-child { box-shadow: none }
.pairs > li { display: grid; grid-template-columns: 19rem 1fr; gap: .15rem 1rem; align-items: baseline }
.pairs.narrow > li { grid-template-columns: 6rem 1fr }
.pairs > li > p { grid-column: 1 / -1 }
.why { color: var(--amber) }

.advice > div { display: grid; gap: .5rem; padding: 1rem }
.advice h3 { color: var(--amber) }
.bug > summary { align-items: baseline }
.bug h3 { flex: 1 1 14rem; font-size: .9375rem }
.bug h3 small { display: block }
.bug:target { border-color: var(--bad) }
.columns, .plots { display: grid; grid-template-columns: 1fr 1fr; gap: 0 .5rem }
.columns { grid-template-columns: 5fr 7fr; gap: 1rem 2rem; padding: 1rem }
.columns > div > * + *:not(.command) { margin-top: .6rem }
.columns > div > small { display: block }
.columns summary { color: var(--soft) }
dl { display: grid; grid-template-columns: fit-content(7rem) 1fr; gap: .25rem .9rem; align-items: baseline }
details > dl { margin-top: .4rem }
dd { white-space: pre-wrap }
.open {
  display: inline-block; padding: .4rem .9rem; border-radius: 6px; background: var(--ink);
  color: var(--paper); font-weight: 600; text-decoration: none;
}
.scenario { border: 1px solid var(--hair); border-radius: 6px; overflow: hidden }
.scenario figcaption { padding: .35rem .7rem; background: var(--wash); color: var(--soft); font-size: .75rem }
.scenario ol { padding: .4rem 0 }
.scenario li {
  position: relative; display: flex; flex-wrap: wrap; justify-content: space-between;
  gap: 0 1rem; align-items: baseline; padding: 0 .7rem 0 2.9rem;
}
.scenario li::before {
  content: attr(value); position: absolute; left: 0; width: 2.2rem; color: var(--tone);
  font: .75rem/1.3rem var(--mono); text-align: right; white-space: nowrap;
}
.scenario code { white-space: pre-wrap }
.comment { color: var(--soft) }
.scenario em { margin-left: auto; color: var(--tone); font-size: .75rem; font-style: normal }

.filter, .filter div { display: flex; flex-wrap: wrap; gap: .4rem }
.filter { margin-bottom: .6rem }
[type=search], label { padding: .35rem .75rem; border: 1px solid var(--hair); border-radius: 6px; background: var(--paper) }
[type=search] { flex: 1 1 16rem }
label { position: relative; cursor: pointer }
label input { position: absolute; inset: 0; width: 100%; height: 100%; opacity: 0; cursor: inherit }
label:has(:checked) { border-color: var(--ink) }
.topic h3 { flex: 1 1 8rem }
.topic .bar { width: 9rem }
.later { content-visibility: auto; contain-intrinsic-size: auto 7400px }
.rows > li {
  position: relative; display: flex; flex-wrap: wrap; justify-content: space-between;
  gap: 0 1rem; align-items: baseline; padding-left: 2.25rem;
}
.rows > li::before { content: var(--sign); position: absolute; left: .9rem; color: var(--tone); font-weight: 600 }
.rows p { width: 100%; color: var(--tone); font-size: .8125rem }

.plot { padding: .9rem 1rem }
.plot h3 { display: flex; justify-content: space-between }
.plot h3 b { color: var(--tone) }
.plot > p { margin-top: .5rem; color: var(--soft) }
.area { position: relative; height: 8rem; margin: 1.25rem 1.4rem 2.75rem 2rem }
.area > * { position: absolute; white-space: nowrap }
.area small { font-size: .75rem }
.area svg { z-index: 1; width: 100%; height: 100%; overflow: visible }
.area path { fill: none; stroke: var(--tone); stroke-width: 2; stroke-linejoin: round; vector-effect: non-scaling-stroke }
.area .fill { fill: var(--tone); stroke: none; opacity: .1 }
.area .y { right: 100%; padding-right: .6rem; translate: 0 -50% }
.area .x { top: 100%; translate: -50% .3rem }
.area .unit { top: 100%; left: 50%; translate: -50% 1.3rem }
.area hr { width: 100%; border: 0; border-top: 1px solid var(--hair) }
.area .number { z-index: 1; translate: -50% -50%; text-decoration: none }

@media (max-width: 50rem) {
  h1 { font-size: 1.375rem }
  .columns, .plots, .pairs > li, .pairs.narrow > li { grid-template-columns: 1fr }
  .bug > summary .tags, .topic .bar { width: 100% }
  .bug h3 { flex-basis: 0 }
  .columns { gap: 0; padding-top: .4rem }
  .columns > div { display: contents }
  .columns > div > :is(p, figure) { order: -1; margin-top: .6rem }
  .open { text-align: center }
}
`;
