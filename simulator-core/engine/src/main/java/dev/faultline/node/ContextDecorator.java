package dev.faultline.node;

/** A trace listener that also observes what servers and clients ask of their contexts. */
public interface ContextDecorator {
  /** Returns the context for a new incarnation or session. It must behave like the given one. */
  <M> Context<M> decorate(Context<M> context);
}
