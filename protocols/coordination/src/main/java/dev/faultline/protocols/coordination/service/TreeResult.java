package dev.faultline.protocols.coordination.service;

import dev.faultline.history.Counted;
import dev.faultline.history.OperationClass;
import dev.faultline.protocols.coordination.Response;
import java.util.List;

/** What a coordination service answers. */
public sealed interface TreeResult extends Counted {
  @Override
  default String countedAs() {
    return "done";
  }

  /** To an operation on entries. */
  record Answered(Response response) implements TreeResult {
    @Override
    public String countedAs() {
      return response instanceof Response.Refused ? "refused" : "done";
    }

    @Override
    public OperationClass operationClass() {
      return response instanceof Response.Refused
          ? OperationClass.REFUSED
          : OperationClass.SUCCEEDED;
    }
  }

  /** To a candidate: it led for its time. */
  record Led(long epoch) implements TreeResult {}

  /** To a candidate: it won, and stopped early because its session may have ended. */
  record Deposed(long epoch) implements TreeResult {
    @Override
    public String countedAs() {
      return "deposed";
    }

    @Override
    public OperationClass operationClass() {
      return OperationClass.FAILED;
    }
  }

  /** The client is past the barrier, in the group, or out of it. */
  record Done() implements TreeResult {}

  /** Who is in a group, in the order in which they joined. */
  record Group(List<String> members) implements TreeResult {
    public Group {
      members = List.copyOf(members);
    }
  }
}
