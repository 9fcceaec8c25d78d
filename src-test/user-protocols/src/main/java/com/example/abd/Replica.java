package com.example.abd;

import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One server's copy of the registers: a journal of the versions that it has adopted. */
final class Replica {
  record Entry(String key, Version version) {}

  private final Disk disk;
  private final Journal<Entry> journal;
  private final Map<String, Version> versions = new TreeMap<>();

  /**
   * The length of the journal that is known to be durable. A killed process may not have synced.
   */
  private long durable;

  Replica(Disk disk) {
    this.disk = disk;
    this.journal = disk.journal("versions");
  }

  void recover(AbdRules rules) {
    for (long index = 0; index < journal.size(); index++) {
      Optional<Entry> entry = journal.read(index).whole();
      if (entry.isEmpty()) {
        // Nothing from a torn record on was synced, so none of it was revealed.
        rules.discardTail(journal, index);
        return;
      }
      versions.put(entry.get().key(), entry.get().version());
    }
  }

  void adopt(String key, Version version) {
    if (version.isNewerThan(versions.getOrDefault(key, Version.INITIAL))) {
      versions.put(key, version);
      journal.append(new Entry(key, version));
    }
  }

  /** Passes on the current version once it is durable. */
  void reveal(String key, Consumer<Version> action) {
    Version version = versions.getOrDefault(key, Version.INITIAL);
    long length = journal.size();
    if (length == durable) {
      action.accept(version);
      return;
    }
    disk.sync(() -> {
      durable = length;
      action.accept(version);
    });
  }

  int registers() {
    return versions.size();
  }
}
