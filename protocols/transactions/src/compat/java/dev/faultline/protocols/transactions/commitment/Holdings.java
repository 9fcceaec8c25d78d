package dev.faultline.protocols.transactions.commitment;

/**
 * @deprecated Use {@link ParticipantState}.
 */
@Deprecated
public final class Holdings extends ParticipantState {}
