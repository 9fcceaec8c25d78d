package dev.faultline.protocols.coordination.service;

import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.service.Key;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** What clients ask of a coordination service. */
public sealed interface TreeOperation {
  @About("Makes an entry, and those above it that are missing.")
  record Create(
      @About("where, such as /config/database") EntryPath path,
      @About("any text; empty when left out") Optional<String> data,
      @About("does it end with the client's session?") Optional<Boolean> ephemeral,
      @About("does its name get a growing number at its end?") Optional<Boolean> sequential)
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

  @About("Replaces the data of an entry that is there.")
  record SetData(
      @About("where, such as /config/database") EntryPath path,
      @About("any text") String data,
      @About("only if it was changed exactly so often before") Optional<Long> version)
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

  @About("Removes an entry without children.")
  record Delete(@About("where, such as /config/database") EntryPath path) implements TreeOperation {
    public Delete {
      requireWritable(path);
    }
  }

  @About("Reads the data of an entry.")
  record GetData(@About("where, such as /config/database") EntryPath path)
      implements TreeOperation {}

  @About("Lists the children of an entry.")
  record Children(@About("where, such as /config") EntryPath path) implements TreeOperation {}

  @About(
      "Reads an entry, and has the client told once when it is next created, changed or deleted.")
  record WatchEntry(@About("where; the entry need not be there") EntryPath path)
      implements TreeOperation {}

  @About(
      "Lists the children of an entry, and has the client told once when one next comes or goes.")
  record WatchChildren(@About("where; the entry need not be there") EntryPath path)
      implements TreeOperation {}

  @About("Stands in an election, leads for a time when its turn has come, and resigns.")
  record Elect(
      @Key @About("its name, any text") String election,
      @About("for how long it leads") Duration work)
      implements TreeOperation {
    public Elect {
      Require.withinADay("work", work);
    }

    @Override
    public String toString() {
      return "Elect[election=" + election + ", work=" + Durations.format(work) + "]";
    }
  }

  @About("Waits until so many clients are at a barrier at once; from then on it is open.")
  record Await(
      @Key @About("its name, any text") String barrier,
      @About("how many clients it takes, 1 or more") int parties)
      implements TreeOperation {
    public Await {
      Require.atLeast(1, "parties", parties);
    }
  }

  @About("Becomes a member of a group, and again whenever its session has ended.")
  record Join(@Key @About("its name, any text") String group) implements TreeOperation {}

  @About("Leaves a group.")
  record Leave(@Key @About("its name, any text") String group) implements TreeOperation {}

  @About("Lists the members of a group.")
  record Members(@Key @About("its name, any text") String group) implements TreeOperation {}

  private static void requireWritable(EntryPath path) {
    if (path.isRoot() || path.equals(EntryPath.RECIPES) || path.isBelow(EntryPath.RECIPES)) {
      throw new IllegalArgumentException(
          "path: the root, "
              + EntryPath.RECIPES
              + " and what is below that can only be read and watched, got "
              + path);
    }
  }
}
