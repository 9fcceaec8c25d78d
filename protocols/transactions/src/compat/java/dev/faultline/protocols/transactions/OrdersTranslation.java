package dev.faultline.protocols.transactions;

/**
 * @deprecated Use {@link OrderTransactionMapper}.
 */
@Deprecated
public final class OrdersTranslation extends OrderTransactionMapper {}
