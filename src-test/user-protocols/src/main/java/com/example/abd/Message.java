package com.example.abd;

/** Clients send requests to a coordinator, which runs phases of queries and stores on replicas. */
sealed interface Message {
  /** Names an operation or a phase. The incarnation is drawn at random when a node starts. */
  record Serial(long incarnation, long number) {}

  sealed interface Request extends Message {
    Serial id();

    String key();
  }

  record Get(Serial id, String key) implements Request {}

  /** The first step of a write, which changes nothing. */
  record Stamp(Serial id, String key) implements Request {}

  record Stamped(Serial id, long counter) implements Message {}

  /** The second step of a write, which any coordinator may repeat. */
  record Put(Serial id, String key, Version version) implements Request {}

  record Done(Serial id, String value) implements Message {}

  record Query(Serial phase, String key) implements Message {}

  record Store(Serial phase, String key, Version version) implements Message {}

  /** A replica's durable version, in answer to a query or a store. */
  record Answer(Serial phase, Version version) implements Message {}
}
