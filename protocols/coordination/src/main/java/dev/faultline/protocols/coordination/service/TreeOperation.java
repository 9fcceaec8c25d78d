package dev.faultline.protocols.coordination.service;

import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.service.Key;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** The operations of the service {@code tree}. */
public sealed interface TreeOperation {
  @About("Creates an entry and any missing ancestors.")
  record Create(
      @About("the path, such as /config/database") EntryPath path,
      @About("any text; empty if omitted") Optional<String> data,
      @About("whether it is deleted when the client's session ends") Optional<Boolean> ephemeral,
      @About("whether an increasing sequence number is appended to its name")
          Optional<Boolean> sequential)
      implements TreeOperation {
    public Create {
      requireWritable(path);
    }

    @Override
    public String toString() {
      return "Create[path="
          + path
          + data.map(text -> ", data=" + text).orElse("")
          + (ephemeral.orElse(false) ? ", ephemeral" : "")
          + (sequential.orElse(false) ? ", sequential" : "")
          + "]";
    }
  }

  @About("Replaces the data of an existing entry.")
  record SetData(
      @About("the path, such as /config/database") EntryPath path,
      @About("any text") String data,
      @About("the expected version: the number of changes since the entry was created")
          Optional<Long> version)
      implements TreeOperation {
    public SetData {
      requireWritable(path);
      version.ifPresent(expected -> Require.atLeast(0, "version", expected));
    }

    @Override
    public String toString() {
      return "SetData[path="
          + path
          + ", data="
          + data
          + version.map(number -> ", version=" + number).orElse("")
          + "]";
    }
  }

  @About("A setData with an expected version, as a kind of its own for operation mixes.")
  record SetDataIf(
      @About("the path, such as /config/database") EntryPath path,
      @About("any text") String data,
      @About("the expected version: the number of changes since the entry was created")
          long version)
      implements TreeOperation {
    public SetDataIf {
      requireWritable(path);
      Require.atLeast(0, "version", version);
    }

    SetData asSetData() {
      return new SetData(path, data, Optional.of(version));
    }
  }

  @About("Removes an entry without children.")
  record Delete(@About("the path, such as /config/database") EntryPath path)
      implements TreeOperation {
    public Delete {
      requireWritable(path);
    }
  }

  @About("Reads the data of an entry.")
  record GetData(@About("the path, such as /config/database") EntryPath path)
      implements TreeOperation {}

  @About("Lists the children of an entry.")
  record Children(@About("the path, such as /config") EntryPath path) implements TreeOperation {}

  @About("Reads an entry, and sets a one-time watch for its next creation, change or deletion.")
  record WatchEntry(@About("the path; the entry need not exist") EntryPath path)
      implements TreeOperation {}

  @About(
      "Lists the children of an entry, and sets a one-time watch for the next creation or deletion of a child.")
  record WatchChildren(@About("the path; the entry need not exist") EntryPath path)
      implements TreeOperation {}

  @About("Joins an election, acts as leader for a time once elected, and resigns.")
  record Elect(
      @Key @About("its name, any text") String election,
      @About("how long it stays the leader") Duration work)
      implements TreeOperation {
    public Elect {
      Require.withinADay("work", work);
    }

    @Override
    public String toString() {
      return "Elect[election=" + election + ", work=" + Durations.format(work) + "]";
    }
  }

  @About(
      "Waits until enough clients are at a barrier at the same time; the barrier then stays open.")
  record Await(
      @Key @About("its name, any text") String barrier,
      @About("the number of clients required, at least 1") int parties)
      implements TreeOperation {
    public Await {
      Require.atLeast(1, "parties", parties);
    }
  }

  @About("Joins a group, and rejoins it after each session expiry.")
  record Join(@Key @About("its name, any text") String group) implements TreeOperation {}

  @About("Leaves a group.")
  record Leave(@Key @About("its name, any text") String group) implements TreeOperation {}

  @About("Lists the members of a group.")
  record Members(@Key @About("its name, any text") String group) implements TreeOperation {}

  private static void requireWritable(EntryPath path) {
    if (path.isRoot() || path.equals(EntryPath.RECIPES) || path.isBelow(EntryPath.RECIPES)) {
      throw new IllegalArgumentException(
          "path: must not be the root, "
              + EntryPath.RECIPES
              + " or a path below the latter, which are read-only; got "
              + path);
    }
  }
}
