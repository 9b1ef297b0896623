//go:build simgo && go1.27

package main

import _ "example.org/application/locks"

func main() {}
