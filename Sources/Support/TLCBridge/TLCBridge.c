#include "TLCBridge.h"

#include "../EmbeddedFiles.h"

static const unsigned char source[] = {
#embed "Successors.java"
  , 0};

const char *rt_tlc_bridge_source(void) { return (const char *)source; }
