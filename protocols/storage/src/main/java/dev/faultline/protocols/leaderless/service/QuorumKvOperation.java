package dev.faultline.protocols.leaderless.service;

import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.service.Key;
import dev.faultline.values.About;
import java.time.Duration;
import java.util.Optional;

/** The operations of the service {@code quorum-kv}. Their results are those of {@code kv}. */
public sealed interface QuorumKvOperation {
  String KEY = "the key, any text";
  String LEVEL = "the consistency level; by default that of the configuration";
  String WORK = "the service time on each replica";

  String key();

  Optional<ConsistencyLevel> consistency();

  Optional<Duration> work();

  @About("Reads the value of a key, and merges its siblings.")
  record Get(
      @Key @About(KEY) String key,
      @About(LEVEL) Optional<ConsistencyLevel> consistency,
      @About(WORK) Optional<Duration> work)
      implements QuorumKvOperation {
    public Get {
      consistency.ifPresent(level -> level.requireReadable("consistency"));
    }
  }

  @About("Replaces the value of a key.")
  record Put(
      @Key @About(KEY) String key,
      @About("the value, any text") String value,
      @About(LEVEL) Optional<ConsistencyLevel> consistency,
      @About(WORK) Optional<Duration> work)
      implements QuorumKvOperation {}

  @About("Deletes a key by writing a tombstone.")
  record Delete(
      @Key @About(KEY) String key,
      @About(LEVEL) Optional<ConsistencyLevel> consistency,
      @About(WORK) Optional<Duration> work)
      implements QuorumKvOperation {}

  @About("Read-modify-write: the client reads a key, appends text, and writes the result back.")
  record Append(
      @Key @About(KEY) String key,
      @About("the text to append") String value,
      @About(LEVEL) Optional<ConsistencyLevel> consistency,
      @About(WORK) Optional<Duration> work)
      implements QuorumKvOperation {
    public Append {
      consistency.ifPresent(level -> level.requireReadable("consistency"));
    }
  }
}
