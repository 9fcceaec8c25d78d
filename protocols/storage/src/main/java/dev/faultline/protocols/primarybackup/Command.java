package dev.faultline.protocols.primarybackup;

import dev.faultline.service.KvOperation;

/** An operation of a client. A read has the id of the write before it. */
public record Command(WriteId id, KvOperation operation) {
  boolean isRead() {
    return operation instanceof KvOperation.Get;
  }
}
