//! The version of the library that a Rust adapter is built with. It comes from the lock file, so it
//! stays true after a `[patch]`, a path dependency or an upgrade.

/// A working copy has the suffix `+local`, which lists of known findings ignore.
#[cfg_attr(test, allow(dead_code))]
pub fn version_of(library: &str) -> String {
    version_in(include_str!("Cargo.lock"), env!("CARGO_PKG_NAME"), library)
        .expect("Cargo.lock names the library")
}

fn version_in(lock: &str, adapter: &str, library: &str) -> Option<String> {
    let lock = lock.split("[[patch.unused]]").next()?;
    let named =
        |name| lock.split("[[package]]").filter(move |block| field(block, "name") == Some(name));
    // A dependency is "name", "name version" or "name version (source)": the shortest that is unique.
    let dependency: Vec<&str> = named(adapter)
        .next()?
        .lines()
        .filter_map(|line| line.strip_prefix(" \"")?.strip_suffix("\","))
        .map(|words| words.split(' ').collect::<Vec<_>>())
        .find(|words| words[0] == library)?;
    let source = dependency.get(2).map(|source| source.trim_matches(['(', ')']));
    let block = named(library)
        .filter(|block| dependency.get(1).is_none_or(|&it| field(block, "version") == Some(it)))
        .min_by_key(|block| field(block, "source").and_then(|it| it.split('#').next()) != source)?;
    let is_released = field(block, "checksum").is_some();
    Some(format!("{}{}", field(block, "version")?, if is_released { "" } else { "+local" }))
}

fn field<'a>(block: &'a str, name: &str) -> Option<&'a str> {
    block.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(" = \"")?.strip_suffix('"'))
}

#[test]
fn the_version_is_that_of_the_package_in_use() {
    let local = |version| format!("[[package]]\nname = \"raft\"\nversion = \"{version}\"\n");
    let released = |version| local(version) + "source = \"registry+r\"\nchecksum = \"0\"\n";
    let unused = local("0.9.0").replace("package", "patch.unused");
    for (dependency, packages, expected) in [
        ("raft", released("0.7.0"), "0.7.0"),
        ("raft", local("0.7.1"), "0.7.1+local"),
        ("raft", local("0.7.0") + "source = \"git+g#1\"\n", "0.7.0+local"),
        ("raft", released("0.7.0") + &unused, "0.7.0"),
        ("raft 0.7.0", released("0.6.0") + &released("0.7.0"), "0.7.0"),
        ("raft 0.7.0", released("0.7.0") + &local("0.7.0"), "0.7.0+local"),
        ("raft 0.7.0 (registry+r)", local("0.7.0") + &released("0.7.0"), "0.7.0"),
    ] {
        let adapter = "[[package]]\nname = \"adapter\"\ndependencies = [\n \"raft-proto\",\n";
        let lock = format!("{adapter} \"{dependency}\",\n]\n{packages}");
        assert_eq!(version_in(&lock, "adapter", "raft").as_deref(), Some(expected), "{lock}");
    }
}
