//! A node of Maelstrom's protocol that runs unchanged in real time and in the virtual time of `distviz maelstrom --deterministic`.
//!
//! Copy this file next to your program and declare `#[macro_use] mod distviz_node;`. It needs no crate and builds with plain
//! `rustc`. Handlers and callbacks run one at a time and get the node, whose `data` is your state, so they need no locks.
//!
//! A run repeats only if the program does. Use `now`, `random` and the node's timers instead of `Instant`, `rand` and threads.
//! Use `BTreeMap` and `BTreeSet`, because `HashMap` and `HashSet` iterate in a different order in every process.
#![allow(dead_code)]

use std::collections::hash_map::RandomState;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display, Write as _};
use std::hash::{BuildHasher, Hasher};
use std::io::{self, BufRead, Write as _};
use std::iter::{FromIterator, Peekable};
use std::rc::Rc;
use std::str::{Chars, FromStr};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};
use std::{mem, ops, thread};

pub const TIMEOUT: i64 = 0;
pub const NODE_NOT_FOUND: i64 = 1;
pub const NOT_SUPPORTED: i64 = 10;
pub const TEMPORARILY_UNAVAILABLE: i64 = 11;
pub const MALFORMED_REQUEST: i64 = 12;
pub const CRASH: i64 = 13;
pub const ABORT: i64 = 14;
pub const KEY_DOES_NOT_EXIST: i64 = 20;
pub const KEY_ALREADY_EXISTS: i64 = 21;
pub const PRECONDITION_FAILED: i64 = 22;
pub const TXN_CONFLICT: i64 = 30;
const HOST: &str = "distviz";

/// A JSON object: `object! {"type" => "read", "key" => 7}`.
macro_rules! object {
    ($($name:expr => $value:expr),* $(,)?) => {
        $crate::distviz_node::Json::Object(::std::collections::BTreeMap::from([
            $(($name.to_string(), $crate::distviz_node::Json::from($value))),*
        ]))
    };
}

/// A received message.
#[derive(Clone, Debug)]
pub struct Message {
    pub src: String,
    pub dest: String,
    pub body: Json,
}

/// An error reply or a timeout. If a handler returns it, it becomes the reply.
#[derive(Clone, Debug)]
pub struct Error {
    pub code: i64,
    pub text: String,
}

impl Error {
    pub fn new(code: i64, text: impl Into<String>) -> Error {
        Error { code, text: text.into() }
    }
}

/// Identifies a timer for `cancel`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Timer(i64);

type Handler<S> = Rc<dyn Fn(&mut Node<S>, &Message) -> Result<(), Error>>;
type Callback<S> = Box<dyn FnOnce(&mut Node<S>, Result<Json, Error>)>;
type Task<S> = Box<dyn FnOnce(&mut Node<S>)>;

enum Action<S> {
    Once(Task<S>),
    Every(Duration, Rc<dyn Fn(&mut Node<S>)>),
}

/// Register handlers, then call `run`. `id`, `node_ids` and the seed of `random` are set by `init`.
pub struct Node<S> {
    pub id: String,
    pub node_ids: Vec<String>,
    pub data: S,
    handlers: BTreeMap<String, Handler<S>>,
    calls: BTreeMap<i64, (Callback<S>, Timer)>,
    timers: BTreeMap<Timer, Action<S>>,
    deadlines: BTreeSet<(Duration, Timer)>,
    before_init: Vec<Task<S>>,
    reported: BTreeMap<String, Json>,
    output: String,
    last_msg_id: i64,
    last_timer: i64,
    seed: u64,
    virtual_time: Option<Duration>,
    started: Instant,
}

impl<S: 'static> Node<S> {
    pub fn new(data: S) -> Self {
        Node {
            id: String::new(),
            node_ids: Vec::new(),
            data,
            handlers: BTreeMap::new(),
            calls: BTreeMap::new(),
            timers: BTreeMap::new(),
            deadlines: BTreeSet::new(),
            before_init: Vec::new(),
            reported: BTreeMap::new(),
            output: String::new(),
            last_msg_id: 0,
            last_timer: 0,
            seed: RandomState::new().build_hasher().finish(),
            virtual_time: None,
            started: Instant::now(),
        }
    }

    /// The other nodes.
    pub fn peers(&self) -> Vec<String> {
        self.node_ids.iter().filter(|name| **name != self.id).cloned().collect()
    }

    /// The node's monotonic clock. It starts near 0 and is not comparable between nodes.
    pub fn now(&self) -> Duration {
        self.virtual_time.unwrap_or_else(|| self.started.elapsed())
    }

    /// 64 random bits, from SplitMix64.
    pub fn random(&mut self) -> u64 {
        self.seed = self.seed.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let bits = (self.seed ^ (self.seed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        bits ^ (bits >> 31)
    }

    /// Registers the handler of a message type. A handler of "init" runs after the adapter has replied to it.
    pub fn on(&mut self, kind: &str, handler: impl Fn(&mut Self, &Message) -> Result<(), Error> + 'static) {
        self.handlers.insert(kind.to_string(), Rc::new(handler));
    }

    /// Sends a message that expects no reply.
    pub fn send(&mut self, dest: &str, body: Json) {
        self.write(self.id.clone(), dest, body);
    }

    /// Replies, unless the request has no `msg_id`. The type defaults to the request's with `_ok`.
    pub fn reply(&mut self, request: &Message, mut body: Json) {
        if request.body["msg_id"] == Json::Null {
            return;
        }
        if body["type"] == Json::Null {
            body.set("type", format!("{}_ok", request.body["type"].str().unwrap_or("")));
        }
        body.set("in_reply_to", &request.body["msg_id"]);
        self.send(&request.src, body);
    }

    /// Replies with an error.
    pub fn fail(&mut self, request: &Message, code: i64, text: &str) {
        self.reply(request, object! {"type" => "error", "code" => code, "text" => text});
    }

    /// Sends a request and calls back exactly once: with the reply's body, or with an error, whose code is 0 after the timeout.
    pub fn rpc(&mut self, dest: &str, mut body: Json, timeout: Duration, callback: impl FnOnce(&mut Self, Result<Json, Error>) + 'static) {
        self.last_msg_id += 1;
        let (msg_id, error) = (self.last_msg_id, Error::new(TIMEOUT, format!("{} did not reply", dest)));
        body.set("msg_id", msg_id);
        self.send(dest, body);
        let timer = self.after(timeout, move |node| node.end_call(msg_id, Err(error)));
        self.calls.insert(msg_id, (Box::new(callback), timer));
    }

    /// Calls a function once. Timers set before `init` start with it.
    pub fn after(&mut self, delay: Duration, callback: impl FnOnce(&mut Self) + 'static) -> Timer {
        self.add_timer(delay, Action::Once(Box::new(callback)))
    }

    /// Like `after`, but repeats until it is cancelled.
    pub fn every(&mut self, period: Duration, callback: impl Fn(&mut Self) + 'static) -> Timer {
        self.add_timer(period, Action::Every(period, Rc::new(callback)))
    }

    /// Stops a timer. One that has already ended is ignored.
    pub fn cancel(&mut self, timer: Timer) {
        if self.timers.remove(&timer).is_some() && self.virtual_time.is_some() {
            self.send(HOST, object! {"type" => "cancel_timer", "timer" => timer.0});
        }
    }

    /// Shows an object's fields on the node's card. Only changes are written.
    pub fn state(&mut self, fields: Json) {
        let mut changed = fields.object().expect("the state must be an object").clone();
        changed.retain(|name, value| self.reported.insert(name.clone(), value.clone()).as_ref() != Some(value));
        if !changed.is_empty() {
            self.log(format!("@state {}", Json::Object(changed)));
        }
    }

    /// Writes a line to stderr. Never use `println!`, because stdout carries the messages.
    pub fn log(&self, line: impl Display) {
        io::stderr().write_all(format!("{}\n", line).as_bytes()).expect("stderr is closed");
    }

    /// Handles input until stdin ends.
    pub fn run(mut self) {
        let (sender, lines) = mpsc::sync_channel(256);
        thread::spawn(move || io::stdin().lock().lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
        loop {
            let input = match self.deadlines.iter().next() {
                Some(&(due, _)) => lines.recv_timeout(due.saturating_sub(self.now())),
                None => lines.recv().map_err(|_| RecvTimeoutError::Disconnected),
            };
            match input {
                Ok(ref line) if !line.trim().is_empty() => self.receive(line.parse().expect("the input is not JSON")),
                Err(RecvTimeoutError::Disconnected) => return,
                _ => {}
            }
            let due: Vec<_> = self.deadlines.range(..(self.now(), Timer(0))).cloned().collect();
            for deadline in due {
                self.deadlines.remove(&deadline);
                self.fire(deadline.1);
            }
            let mut stdout = io::stdout();
            stdout.write_all(mem::take(&mut self.output).as_bytes()).and_then(|_| stdout.flush()).expect("stdout is closed");
        }
    }

    fn write(&mut self, src: String, dest: &str, body: Json) {
        writeln!(self.output, "{}", object! {"src" => src, "dest" => dest, "body" => body}).expect("a String accepts any text");
    }

    fn receive(&mut self, envelope: Json) {
        let address = |name: &str| envelope[name].str().expect("the envelope lacks an address").to_string();
        let message = Message { src: address("src"), dest: address("dest"), body: envelope["body"].clone() };
        self.virtual_time = envelope["time"].int().ok().map(|ns| Duration::from_nanos(ns.max(0) as u64));
        if !self.id.is_empty() {
            self.dispatch(&message);
        } else if message.body["type"] == Json::from("init") {
            self.init(&message).expect("init is malformed");
        } else {
            self.before_init.push(Box::new(move |node| node.dispatch(&message))); // from a peer that started sooner
        }
        if self.virtual_time.is_some() {
            self.write(address("dest"), HOST, object! {"type" => "done"});
        }
    }

    fn init(&mut self, message: &Message) -> Result<(), Error> {
        self.id = message.body["node_id"].str()?.to_string();
        self.node_ids = message.body["node_ids"].strings()?;
        self.seed = message.body["seed"].int().map_or(self.seed, |seed| seed as u64);
        // A restarted node must not take a late reply to its previous process for the reply to a new request.
        self.last_msg_id = (self.random() % 1_000_000) as i64;
        self.reply(message, object! {});
        if self.handlers.contains_key("init") {
            self.dispatch(message);
        }
        for deferred in mem::take(&mut self.before_init) {
            deferred(self);
        }
        Ok(())
    }

    fn dispatch(&mut self, message: &Message) {
        let body = &message.body;
        let kind = body["type"].str().unwrap_or("");
        if message.src == HOST && kind == "timer" {
            return self.fire(Timer(body["timer"].int().unwrap_or(0)));
        }
        if let Ok(msg_id) = body["in_reply_to"].int() {
            let error = || Error::new(body["code"].int().unwrap_or(CRASH), body["text"].str().unwrap_or(""));
            return self.end_call(msg_id, if kind == "error" { Err(error()) } else { Ok(body.clone()) });
        }
        let outcome = match self.handlers.get(kind).cloned() {
            Some(handler) => handler(self, message),
            None => Err(Error::new(NOT_SUPPORTED, format!("no handler for {}", kind))),
        };
        match outcome {
            Err(ref error) if body["msg_id"] == Json::Null => self.log(format!("unhandled error {}: {}", error.code, error.text)),
            Err(error) => self.fail(message, error.code, &error.text),
            Ok(()) => {}
        }
    }

    fn end_call(&mut self, msg_id: i64, outcome: Result<Json, Error>) {
        if let Some((callback, timer)) = self.calls.remove(&msg_id) {
            self.cancel(timer);
            callback(self, outcome);
        }
    }

    fn add_timer(&mut self, delay: Duration, action: Action<S>) -> Timer {
        self.last_timer += 1;
        let timer = Timer(self.last_timer);
        self.timers.insert(timer, action);
        self.arm(timer, delay);
        timer
    }

    fn arm(&mut self, timer: Timer, delay: Duration) {
        if self.id.is_empty() {
            self.before_init.push(Box::new(move |node| node.arm(timer, delay)));
        } else if self.virtual_time.is_none() {
            self.deadlines.insert((self.now() + delay, timer));
        } else {
            self.send(HOST, object! {"type" => "set_timer", "timer" => timer.0, "after_ms" => delay.as_nanos() as f64 / 1e6});
        }
    }

    fn fire(&mut self, timer: Timer) {
        match self.timers.remove(&timer) {
            Some(Action::Once(callback)) => callback(self),
            Some(Action::Every(period, callback)) => {
                self.timers.insert(timer, Action::Every(period, callback.clone()));
                self.arm(timer, period);
                callback(self);
            }
            None => {}
        }
    }
}

/// A JSON value. Indexing gives `Null` for what is missing. The accessors fail with `MALFORMED_REQUEST`, so handlers can use `?`.
#[derive(Clone, Debug, PartialEq)]
pub enum Json {
    Null,
    Bool(bool),
    Int(i64),
    Float(f64),
    Str(String),
    Array(Vec<Json>),
    Object(BTreeMap<String, Json>),
}

impl Json {
    pub fn bool(&self) -> Result<bool, Error> {
        if let Json::Bool(value) = self { Ok(*value) } else { self.expected("a boolean") }
    }

    pub fn int(&self) -> Result<i64, Error> {
        if let Json::Int(value) = self { Ok(*value) } else { self.expected("an integer") }
    }

    pub fn float(&self) -> Result<f64, Error> {
        match self {
            Json::Float(value) => Ok(*value),
            Json::Int(value) => Ok(*value as f64),
            _ => self.expected("a number"),
        }
    }

    pub fn str(&self) -> Result<&str, Error> {
        if let Json::Str(value) = self { Ok(value) } else { self.expected("a string") }
    }

    pub fn array(&self) -> Result<&[Json], Error> {
        if let Json::Array(items) = self { Ok(items) } else { self.expected("an array") }
    }

    pub fn strings(&self) -> Result<Vec<String>, Error> {
        self.array()?.iter().map(|item| item.str().map(String::from)).collect()
    }

    pub fn object(&self) -> Result<&BTreeMap<String, Json>, Error> {
        if let Json::Object(fields) = self { Ok(fields) } else { self.expected("an object") }
    }

    /// Sets a field. Panics if this is not an object.
    pub fn set(&mut self, name: &str, value: impl Into<Json>) {
        match self {
            Json::Object(fields) => fields.insert(name.to_string(), value.into()),
            _ => panic!("cannot set {} in {}", name, self),
        };
    }

    fn expected<T>(&self, wanted: &str) -> Result<T, Error> {
        Err(Error::new(MALFORMED_REQUEST, format!("expected {}, found {}", wanted, self)))
    }
}

impl ops::Index<&str> for Json {
    type Output = Json;
    fn index(&self, name: &str) -> &Json {
        if let Json::Object(fields) = self { fields.get(name).unwrap_or(&Json::Null) } else { &Json::Null }
    }
}

impl ops::Index<usize> for Json {
    type Output = Json;
    fn index(&self, position: usize) -> &Json {
        if let Json::Array(items) = self { items.get(position).unwrap_or(&Json::Null) } else { &Json::Null }
    }
}

macro_rules! json_from {
    ($($source:ty => $convert:expr),* $(,)?) => {$(
        impl From<$source> for Json {
            fn from(value: $source) -> Json {
                $convert(value)
            }
        }
    )*};
}

json_from! {
    bool => Json::Bool, i64 => Json::Int, f64 => Json::Float, String => Json::Str, &Json => Json::clone,
    i32 => |value| Json::Int(value as i64), usize => |value| Json::Int(value as i64), &str => |value| Json::Str(String::from(value)),
}

impl<T: Into<Json>> From<Vec<T>> for Json {
    fn from(items: Vec<T>) -> Json {
        items.into_iter().collect()
    }
}

impl<T: Into<Json>> From<Option<T>> for Json {
    fn from(value: Option<T>) -> Json {
        value.map_or(Json::Null, Into::into)
    }
}

impl<T: Into<Json>> FromIterator<T> for Json {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Json {
        Json::Array(items.into_iter().map(Into::into).collect())
    }
}

impl Display for Json {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let comma = |position| if position == 0 { "" } else { "," };
        match self {
            Json::Bool(value) => write!(out, "{}", value),
            Json::Int(value) => write!(out, "{}", value),
            Json::Float(value) if value.is_finite() => write!(out, "{:?}", value),
            Json::Null | Json::Float(_) => out.write_str("null"),
            Json::Str(text) => write_string(out, text),
            Json::Array(items) => {
                out.write_char('[')?;
                for (position, item) in items.iter().enumerate() {
                    write!(out, "{}{}", comma(position), item)?;
                }
                out.write_char(']')
            }
            Json::Object(fields) => {
                out.write_char('{')?;
                for (position, (name, value)) in fields.iter().enumerate() {
                    out.write_str(comma(position))?;
                    write_string(out, name)?;
                    write!(out, ":{}", value)?;
                }
                out.write_char('}')
            }
        }
    }
}

fn write_string(out: &mut fmt::Formatter, text: &str) -> fmt::Result {
    out.write_char('"')?;
    for character in text.chars() {
        match character {
            '"' | '\\' => write!(out, "\\{}", character)?,
            '\0'..='\x1f' => write!(out, "\\u{:04x}", character as u32)?,
            _ => out.write_char(character)?,
        }
    }
    out.write_char('"')
}

impl FromStr for Json {
    type Err = Error;
    fn from_str(text: &str) -> Result<Json, Error> {
        let mut parser = Parser(text.chars().peekable());
        parser.value().filter(|_| parser.peek().is_none()).ok_or_else(|| Error::new(MALFORMED_REQUEST, "invalid JSON"))
    }
}

struct Parser<'a>(Peekable<Chars<'a>>);

impl<'a> Parser<'a> {
    /// The next character that is not white space.
    fn peek(&mut self) -> Option<char> {
        while self.0.next_if(char::is_ascii_whitespace).is_some() {}
        self.0.peek().cloned()
    }

    fn skip(&mut self, wanted: char) -> Option<char> {
        self.peek().and_then(|_| self.0.next_if_eq(&wanted))
    }

    fn value(&mut self) -> Option<Json> {
        match self.peek()? {
            '"' => self.string().map(Json::Str),
            '[' => self.list(']', Self::value).map(Json::Array),
            '{' => self.list('}', Self::field).map(|fields| Json::Object(fields.into_iter().collect())),
            _ => self.scalar(),
        }
    }

    fn list<T>(&mut self, close: char, item: fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        self.0.next();
        let mut items = Vec::new();
        while self.skip(close).is_none() {
            if !items.is_empty() {
                self.skip(',')?;
            }
            items.push(item(self)?);
        }
        Some(items)
    }

    fn field(&mut self) -> Option<(String, Json)> {
        let name = self.string()?;
        self.skip(':')?;
        Some((name, self.value()?))
    }

    fn scalar(&mut self) -> Option<Json> {
        let mut word = String::new();
        while let Some(character) = self.0.next_if(|next| next.is_ascii_alphanumeric() || "+-.".contains(*next)) {
            word.push(character);
        }
        match word.as_str() {
            "null" => Some(Json::Null),
            "true" | "false" => Some(Json::Bool(word == "true")),
            _ => word.parse().map(Json::Int).ok().or_else(|| word.parse().ok().filter(|value: &f64| value.is_finite()).map(Json::Float)),
        }
    }

    fn string(&mut self) -> Option<String> {
        self.skip('"')?;
        let mut units = Vec::new(); // UTF-16, so that escaped surrogate pairs combine
        loop {
            match self.0.next()? {
                '"' => return Some(String::from_utf16_lossy(&units)),
                '\\' => units.push(match self.0.next()? {
                    'u' => u16::from_str_radix(&self.0.by_ref().take(4).collect::<String>(), 16).ok()?,
                    letter => b"\"\\/\x08\x0c\n\r\t"["\"\\/bfnrt".find(letter)?] as u16,
                }),
                character => units.extend_from_slice(character.encode_utf16(&mut [0; 2])),
            }
        }
    }
}
