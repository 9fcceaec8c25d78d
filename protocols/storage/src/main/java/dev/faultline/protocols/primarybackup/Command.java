package dev.faultline.protocols.primarybackup;

import dev.faultline.service.KvOperation;

/** A client's operation with its id. A read carries the id of the preceding write. */
public record Command(WriteId id, KvOperation operation) {
  boolean isRead() {
    return operation instanceof KvOperation.Get;
  }
}
