//! A snapshot that each change replaces, behind the protocol of the workload `store`: docs/stores.md.
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};

type Values = BTreeMap<String, String>;

fn load() -> io::Result<Values> {
    let text = match fs::read_to_string("store.txt") {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        result => result?,
    };
    let pairs = text.lines().filter_map(|line| line.split_once(' '));
    Ok(pairs.map(|(key, value)| (key.into(), value.into())).collect())
}

/// The data must be on the disk before it gets its name, and the name before the answer.
fn save(values: &Values) -> io::Result<()> {
    let text: String = values.iter().map(|(key, value)| format!("{key} {value}\n")).collect();
    let mut file = File::create("store.tmp")?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    fs::rename("store.tmp", "store.txt")?;
    File::open(".")?.sync_all()
}

fn answer(values: &mut Values, line: &str) -> io::Result<String> {
    match line.split(' ').collect::<Vec<_>>()[..] {
        ["get", key] => return Ok(values.get(key).cloned().unwrap_or_default()),
        ["put", key, value] => values.insert(key.into(), value.into()),
        ["delete", key] => values.remove(key),
        _ => None,
    };
    save(values).map(|()| String::new())
}

fn main() -> io::Result<()> {
    let mut values = load()?;
    for line in io::stdin().lines() {
        match answer(&mut values, &line?) {
            Ok(value) => println!("ok {value}"),
            Err(error) => println!("error {error}"),
        }
    }
    Ok(())
}
