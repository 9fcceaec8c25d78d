package dev.faultline.stateview;

import org.apiguardian.api.API;

/** A row of steps for each {@linkplain Shapes subject}, such as those of a saga. */
@API(status = API.Status.STABLE)
public final class StepsShape {
  private final StateDrawing drawing;
  private final int shape;

  StepsShape(StateDrawing drawing, int shape) {
    this.drawing = drawing;
    this.shape = shape;
  }

  /** Sets the status of a step; one that has none is drawn as not begun. */
  public void set(Object subject, String step, String status, Tone tone) {
    drawing.cell(shape, subject, null, step, status, tone);
  }
}
