package com.example.ratis;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** A map without snapshots. A write is {@code KEY=VALUE}, and a query is a key. */
final class StoreStateMachine extends BaseStateMachine {
  private final Map<String, Message> entries = new ConcurrentHashMap<>();

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    String[] assignment = entry.getStateMachineLogEntry().getLogData().toStringUtf8().split("=", 2);
    entries.put(assignment[0], Message.valueOf(assignment[1]));
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  @Override
  public CompletableFuture<Message> query(Message key) {
    return CompletableFuture.completedFuture(
        entries.getOrDefault(key.getContent().toStringUtf8(), Message.EMPTY));
  }
}
