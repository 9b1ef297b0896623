/** How many events a burst of activity may have beyond the budget for the cluster's size and its logs. */
export const SPARE_EVENTS = 20_000;
