package dev.faultline.protocols.services.watch;

import dev.faultline.node.ContainerRuntime;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Scope;
import dev.faultline.protocols.services.ServicesMessage.Watch;
import dev.faultline.protocols.services.ServicesMessage.WatchEvents;
import dev.faultline.protocols.services.ServicesMessage.Write;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A watch of the API server. It applies changes in order, so its owner always sees a state that the
 * API server once had. Asking again after a gap, and periodically, makes up for lost messages.
 */
public final class ApiWatch {

  public static final Duration RESYNC_PERIOD = Duration.ofSeconds(5);

  private final Context<ServicesMessage> context;
  private final Scope scope;
  private final Consumer<List<ApiObject>> listener;
  private final Timer resync;
  private long revision;
  private boolean isSynced;

  /**
   * Creates a watch whose owner knows the initial state.
   *
   * @param listener receives the changed objects, and at least once per period an empty list while
   *     the API server is reachable
   */
  public ApiWatch(
      Context<ServicesMessage> context, Scope scope, Consumer<List<ApiObject>> listener) {
    this.context = context;
    this.scope = scope;
    this.listener = listener;
    this.resync = context.timer("resync", this::start);
    this.isSynced = ContainerRuntime.isFirstIncarnation(context);
  }

  public void start() {
    context.send(ControlPlaneNodeIds.API_SERVER, new Watch(scope, revision));
    resync.restart(RESYNC_PERIOD);
  }

  public void receive(WatchEvents events) {
    if (events.after() > revision) {
      start();
    } else if (events.revision() >= revision) {
      List<ApiObject> changed = events.revision() > revision ? events.objects() : List.of();
      revision = events.revision();
      isSynced = true;
      listener.accept(changed);
    }
  }

  /** Returns false while a restarted node knows only the initial state, and must not act on it. */
  public boolean isSynced() {
    return isSynced;
  }

  public long revision() {
    return revision;
  }

  /** Writes objects, unless one of them has changed since this watch last saw it. */
  public void write(List<? extends ApiObject> objects) {
    if (isSynced && !objects.isEmpty()) {
      context.send(ControlPlaneNodeIds.API_SERVER, new Write(revision, List.copyOf(objects)));
    }
  }
}
