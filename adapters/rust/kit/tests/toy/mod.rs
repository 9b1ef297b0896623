//! Stands in for a library: it is not one of the adapter's files.

pub fn fail() {
    panic!("the library is broken");
}

pub fn call_back(callback: impl FnOnce()) {
    callback();
}
