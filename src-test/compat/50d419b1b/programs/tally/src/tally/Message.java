package tally;

import dev.faultline.protocols.kit.RequestId;

sealed interface Message {
  record Request(RequestId id, TallyService.Operation operation) implements Message {}

  record Reply(RequestId id, TallyService.Sum sum) implements Message {}
}
