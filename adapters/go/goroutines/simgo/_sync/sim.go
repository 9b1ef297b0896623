// simgo adds this file to the package sync, and ../sockets.go makes the package call it.

package sync

// SimItems is what one node has put into a Pool.
type SimItems []any

// SimPool returns the caller's own items of a pool, or nil if the caller uses the real pool.
var SimPool func(*Pool) *SimItems

func simItemsOf(p *Pool) *SimItems {
	if SimPool == nil {
		return nil
	}
	return SimPool(p)
}

func (items *SimItems) put(item any) {
	// No collection empties the pool, and a server may put in more than it takes out.
	const itemsMax = 64
	if item != nil && len(*items) < itemsMax {
		*items = append(*items, item)
	}
}

func (items *SimItems) get(p *Pool) (item any) {
	if last := len(*items) - 1; last >= 0 {
		item, *items = (*items)[last], (*items)[:last]
	} else if p.New != nil {
		item = p.New()
	}
	return item
}
