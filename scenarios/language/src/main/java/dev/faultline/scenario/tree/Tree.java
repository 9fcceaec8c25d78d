package dev.faultline.scenario.tree;

import java.util.List;
import java.util.Optional;

/** A YAML value: a scalar, a list or a mapping. Factory methods give it no source position. */
public sealed interface Tree {
  Place place();

  /** Describes the value for messages: {@code '12'}, {@code a list}. */
  String description();

  /** Returns the value that these keys select in nested mappings. */
  default Optional<Tree> at(List<String> keys) {
    if (keys.isEmpty()) {
      return Optional.of(this);
    }
    return this instanceof Mapping mapping
        ? mapping
            .find(keys.getFirst())
            .flatMap(entry -> entry.value().at(keys.subList(1, keys.size())))
        : Optional.empty();
  }

  /** The YAML type of a scalar. */
  enum Kind {
    TEXT,
    NUMBER,
    BOOLEAN,
    /** A null or empty value. */
    NOTHING
  }

  /** A scalar with its original spelling. */
  record Scalar(String text, Kind kind, Place place) implements Tree {
    private static final int SHOWN = 60;

    @Override
    public String description() {
      if (kind == Kind.NOTHING) {
        return "nothing";
      }
      String line = text.replaceAll("\\s+", " ");
      return line.length() <= SHOWN ? "'" + line + "'" : "'" + line.substring(0, SHOWN) + "…'";
    }
  }

  record Sequence(List<Tree> items, Place place) implements Tree {
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public String description() {
      return items.isEmpty() ? "an empty list" : "a list";
    }
  }

  /** A mapping with unique keys. */
  record Mapping(List<Entry> entries, Place place) implements Tree {
    public Mapping {
      entries = List.copyOf(entries);
    }

    public Optional<Entry> find(String key) {
      for (Entry entry : entries) {
        if (entry.key().equals(key)) {
          return Optional.of(entry);
        }
      }
      return Optional.empty();
    }

    @Override
    public String description() {
      return entries.isEmpty() ? "{}" : "{ " + entries.getFirst().key() + ": … }";
    }
  }

  /** A key and its value; the position is that of the key. */
  record Entry(String key, Tree value, Place place, EntryLayout layout) {
    public Entry(String key, Tree value, Place place) {
      this(key, value, place, EntryLayout.AUTOMATIC);
    }
  }

  static Scalar text(String text) {
    return new Scalar(text, Kind.TEXT, Place.NOWHERE);
  }

  static Scalar number(Number number) {
    return new Scalar(number.toString(), Kind.NUMBER, Place.NOWHERE);
  }

  static Scalar truth(boolean value) {
    return new Scalar(Boolean.toString(value), Kind.BOOLEAN, Place.NOWHERE);
  }

  static Sequence list(List<? extends Tree> items) {
    return new Sequence(List.copyOf(items), Place.NOWHERE);
  }

  static Mapping mapping(List<Entry> entries) {
    return new Mapping(entries, Place.NOWHERE);
  }

  static Mapping mapping(String key, Tree value) {
    return mapping(List.of(entry(key, value)));
  }

  static Entry entry(String key, Tree value) {
    return new Entry(key, value, Place.NOWHERE);
  }
}
