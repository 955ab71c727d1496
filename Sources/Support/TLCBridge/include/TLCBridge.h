#pragma once

/// The text of Successors.java, which Java runs without a build step.
const char *_Nonnull rt_tlc_bridge_source(void);
