package dev.faultline.isolation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The versions of one key, and what transactions did with them. */
final class KeyHistory {
  final int id;
  final Object name;
  final KeyVersion initial;

  /** All other versions, by the value that was written or read. */
  final Map<Object, KeyVersion> versions = new LinkedHashMap<>();

  /** One access for each transaction that used the key, in the order of invocation. */
  final List<Access> accesses = new ArrayList<>();

  KeyHistory(int id, Object name, int initialVersionId) {
    this.id = id;
    this.name = name;
    initial = new KeyVersion(initialVersionId, this, null);
  }

  /** What one transaction did with one key. Reads count only if it returned a result. */
  static final class Access {
    final int transaction;
    final List<MicroOp> steps = new ArrayList<>(1);
    @Nullable KeyVersion finalWrite;

    Access(int transaction) {
      this.transaction = transaction;
    }

    /** Returns the read that precedes all of the transaction's other steps on the key. */
    MicroOp.@Nullable Read externalRead() {
      return steps.getFirst() instanceof MicroOp.Read read ? read : null;
    }
  }
}
