package com.example.vr;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The paper's messages. A log is a list of requests, and op-numbers count them from 1. */
sealed interface Message {
  record Request(RequestId id, KvOperation operation) implements Message {}

  record Reply(RequestId id, KvResult result) implements Message {}

  record Redirect(RequestId id, Optional<NodeId> primary) implements Message {}

  record Prepare(long view, int op, Request request, int commit) implements Message {}

  /** Acknowledges every operation up to {@code op}. */
  record PrepareOk(long view, int op) implements Message {}

  /** The heartbeat. It has the op-number so that a backup notices a lost last Prepare. */
  record Commit(long view, int op, int commit) implements Message {}

  record StartViewChange(long view) implements Message {}

  record DoViewChange(long view, long lastNormalView, List<Request> log, int commit)
      implements Message {}

  record StartView(long view, List<Request> log, int commit) implements Message {}

  record GetState(long view, int after) implements Message {}

  record NewState(long view, int after, List<Request> suffix, int commit) implements Message {}

  record Recover(long nonce) implements Message {}

  record RecoveryResponse(long view, long nonce, List<Request> log, int commit)
      implements Message {}
}
