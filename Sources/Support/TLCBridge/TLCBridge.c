#include "TLCBridge.h"

#include "../EmbeddedFiles.h"

static const embedded_file files[] = {
  {"FailingConjunct.java", (text){
#embed "Java/FailingConjunct.java"
  , 0}},
  {"Formula.java", (text){
#embed "Java/Formula.java"
  , 0}},
  {"Successors.java", (text){
#embed "Java/Successors.java"
  , 0}},
  {"TakenAction.java", (text){
#embed "Java/TakenAction.java"
  , 0}},
};

EXPORT_FILES(rt_tlc_source, files)
