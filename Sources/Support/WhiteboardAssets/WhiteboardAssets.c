#include "WhiteboardAssets.h"

#include "../EmbeddedFiles.h"

static const embedded_file files[] = {
  {"api.js", (text){
#embed "Page/api.js"
  , 0}},
  {"dom.js", (text){
#embed "Page/dom.js"
  , 0}},
  {"guide.js", (text){
#embed "Page/guide.js"
  , 0}},
  {"history-bar.js", (text){
#embed "Page/history-bar.js"
  , 0}},
  {"index.html", (text){
#embed "Page/index.html"
  , 0}},
  {"main.js", (text){
#embed "Page/main.js"
  , 0}},
  {"model-dialog.js", (text){
#embed "Page/model-dialog.js"
  , 0}},
  {"narration.js", (text){
#embed "Page/narration.js"
  , 0}},
  {"player.js", (text){
#embed "Page/player.js"
  , 0}},
  {"property-panel.js", (text){
#embed "Page/property-panel.js"
  , 0}},
  {"run-views.js", (text){
#embed "Page/run-views.js"
  , 0}},
  {"search-panel.js", (text){
#embed "Page/search-panel.js"
  , 0}},
  {"session.js", (text){
#embed "Page/session.js"
  , 0}},
  {"step-panel.js", (text){
#embed "Page/step-panel.js"
  , 0}},
  {"whiteboard.css", (text){
#embed "Page/whiteboard.css"
  , 0}},
};

EXPORT_FILES(rt_whiteboard_file, files)
