package blocking

// This file stands in for a library: it is not one of the adapter's files.

func libraryPanics() { panic("the library is broken") }

func libraryCalls(callback func()) { callback() }
