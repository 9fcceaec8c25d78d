package com.example.workqueue;

import dev.faultline.protocols.kit.RequestId;

sealed interface Message {
  record Task(long number, RequestId request, String account, long amount) {}

  /** An account's balance, with the task and the token that last wrote it. */
  record Row(long balance, long task, long token) {}

  record Enqueue(RequestId id, DepositService.Deposit deposit) implements Message {}

  record Receipt(RequestId id, DepositService.Ticket ticket) implements Message {}

  record Poll() implements Message {}

  record Lease(Task task, long token) implements Message {}

  record Complete(long task) implements Message {}

  record Open(String account, long token) implements Message {}

  record Opened(long token, Row row) implements Message {}

  record Commit(String account, Row row) implements Message {}

  record Committed(long token) implements Message {}

  record Fenced(long token) implements Message {}
}
