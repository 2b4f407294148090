<nodes><mon><vm><mon>a</mon><mon>b</mon></vm></mon><osd></osd><mgr></mgr></nodes>
